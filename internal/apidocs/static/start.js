/* global Scalar */

/** @type {string} The URL of this server, including the path prefix of a proxy. */
const server = new URL('.', location.href).href.replace(/\/$/, '')

Scalar.createApiReference('#reference', {
  url: `${server}/openapi.yaml`,
  servers: [{ url: server }],
  documentDownloadType: 'direct',
  hideModels: true,
  // These features rely on Scalar's hosted services.
  withDefaultFonts: false,
  telemetry: false,
  hideClientButton: true,
  showDeveloperTools: 'never',
  agent: { disabled: true },
  mcp: { disabled: true },
})
