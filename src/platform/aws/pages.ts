/** The items on all pages of an answer. @param field the field of a page that lists them */
export async function allPages<
  Page extends { [Name in Field]?: unknown[] | undefined },
  Field extends keyof Page,
>(pages: AsyncIterable<Page>, field: Field) {
  const items: NonNullable<Page[Field]>[number][] = []
  for await (const page of pages) items.push(...(page[field] ?? []))
  return items
}
