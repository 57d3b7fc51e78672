/** The storage key of the project that this device sells for. Its value is empty for the first project. */
export const projectKey = 'scrip.till.project'
