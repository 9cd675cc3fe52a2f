import * as z from 'zod'

/** Values of `--control-plane`: upstream Kubernetes, the light engine, or upstream if it is available. */
export const controlPlaneChoice = z.enum(['auto', 'light', 'upstream'])
export type ControlPlaneChoice = z.output<typeof controlPlaneChoice>
