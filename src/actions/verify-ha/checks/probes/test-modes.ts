export const CONFORMANCE_MODES = ['smoke', 'quick', 'certified'] as const
export type ConformanceMode = (typeof CONFORMANCE_MODES)[number]

export const CONNECTIVITY_TEST_MODES = ['smoke', 'offline', 'full'] as const
export type ConnectivityTestMode = (typeof CONNECTIVITY_TEST_MODES)[number]
