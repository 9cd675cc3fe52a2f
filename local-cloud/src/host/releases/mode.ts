import * as z from 'zod'

/** Whether RKE2, or its Cilium, is the real program or the local cloud's simulation of it. Only a real RKE2 runs containers. */
export const mode = z.enum(['real', 'simulated'])
export type Mode = z.output<typeof mode>
