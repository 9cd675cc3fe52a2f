/**
 * Up to 2e1b13ca, clusters and saves had one token for servers and agents. They must keep it: RKE2 has stored it as the agents' password, and a
 * server with another one fails at its next start (k3s, pkg/cluster/bootstrap.go: "newer than datastore").
 */
export const withAgentToken = ({
  token,
  agentToken = token,
}: {
  token: string
  agentToken?: string | undefined
}) => ({
  token,
  agentToken,
})
