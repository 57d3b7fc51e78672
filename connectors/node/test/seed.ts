/** The seed of randomized tests. */
export const seed = Number(process.env.SCRIP_SEED || 1)
