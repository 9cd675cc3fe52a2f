import { advice, withoutAwsCommands } from '../../runtime/advice.ts'
import { code, plain, table } from '../../runtime/markdown-table.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { usdText } from '../price/price.ts'
import type { CreatedType } from './provenance.ts'

/** In the order in which AWS allows the deletions. */
const COMMANDS = {
  balancer: 'elbv2 delete-load-balancer --load-balancer-arn',
  'classic balancer': 'elb delete-load-balancer --load-balancer-name',
  'target group': 'elbv2 delete-target-group --target-group-arn',
  'security group': 'ec2 delete-security-group --group-id',
  volume: 'ec2 delete-volume --volume-id',
  snapshot: 'ec2 delete-snapshot --snapshot-id',
} satisfies Record<CreatedType | 'snapshot', string>

export type DoubtfulType = keyof typeof COMMANDS

/** A resource that may be a deleted cluster's, and stays because nothing proves that. An entry of the output `doubtful`. */
export interface Doubtful {
  readonly cluster: string
  readonly kind: DoubtfulType
  readonly id: string
  readonly name: string
  /** A sentence, which resources with the same reason share. */
  readonly why: string
  /** By AWS's price list; null if unknown. */
  readonly usdPerMonth: number | null
  readonly command: string
}

/**
 * An argument for the shell that gives a classic load balancer's name as long as that very balancer exists, and is empty afterwards. These have no ID,
 * and Kubernetes derives the name from the Service's UID, which a restored or copied cluster shares. AWS adds a number of its own to each DNS name.
 */
export const classicBalancerName = (dnsName: string, region: string): string =>
  `"$(aws elb describe-load-balancers --query "LoadBalancerDescriptions[?DNSName=='${dnsName}'].LoadBalancerName" --output text --region ${region})"`

/** The command of the AWS CLI that deletes this resource, and nothing else. */
export const deletionCommand = (
  kind: DoubtfulType,
  { id, dnsName = '' }: { id: string; dnsName?: string | undefined },
  region: string,
): string =>
  `aws ${COMMANDS[kind]} ${kind === 'classic balancer' ? classicBalancerName(dnsName, region) : id} --region ${region}`

/** Each resource once, with its first reason, in an order in which the commands work. */
export const inDeletionOrder = (all: readonly Doubtful[]): Doubtful[] =>
  Object.keys(COMMANDS).flatMap((kind) =>
    all.filter((one) => one.kind === kind && all.find(({ id }) => id === one.id) === one),
  )

function describeCost(some: readonly Doubtful[]): string {
  const usd = some.reduce((sum, { usdPerMonth }) => sum + (usdPerMonth ?? 0), 0)
  const isKnown = some.every(({ usdPerMonth }) => usdPerMonth !== null)
  if (!usd) return isKnown ? 'free of charge' : 'price unknown'
  return `${isKnown ? 'about' : 'more than'} ${usdText(usd)} USD a month`
}

// The warnings have all.
const NAMES_IN_HEADLINE = 5

/** `2 resources stay in doubt (about 0.80 USD a month): vol-1, k8s-web` */
export function describeDoubt(some: readonly Doubtful[]): string {
  const names = some.slice(0, NAMES_IN_HEADLINE).map(({ name }) => name)
  const more = some.length > names.length ? ` and ${some.length - names.length} more` : ''
  const count = pluralize(some.length, 'resource stays', 'resources stay')
  return `${count} in doubt (${describeCost(some)}): ${names.join(', ')}${more}`
}

/** One warning for each reason. */
export const doubtWarnings = (all: readonly Doubtful[]): string[] =>
  [...new Set(all.map(({ why }) => why))].map((why) => {
    const some = all.filter((one) => one.why === why)
    const commands = some.map(({ command }) => `\n  ${command}`).join('')
    return withoutAwsCommands(
      `not deleted (${describeCost(some)}): ${some.map(({ name }) => name).join(', ')}. ${why} To delete what nobody needs:${commands}`,
    )
  })

/** For a job's summary. Anybody can write names and tags, so they must not become markup. */
export const doubtMarkdown = (some: readonly Doubtful[]): string =>
  [
    `## ⚠️ ${plain(describeDoubt(some))}`,
    table(
      ['cluster', 'resource', 'why it stays', 'cost', 'to delete it'],
      some.map((one) => [
        ...[one.cluster, `${one.kind} ${one.name}`, one.why, describeCost([one])].map(plain),
        advice({ aws: code(one.command), local: 'it ends with this job' }),
      ]),
    ),
  ].join('\n\n')
