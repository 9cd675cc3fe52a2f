/** Whether a machine is outside of EC2. Systems Manager gives such a hybrid node an id that begins with `mi-`. */
export const isOwnMachine = ({ instanceId }: { readonly instanceId: string }): boolean =>
  instanceId.startsWith('mi-')
