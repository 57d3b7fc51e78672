/** An exhaustiveness check that returns a fallback for values from a newer server. */
export const unhandled = <T>(_: never, instead: T): T => instead
