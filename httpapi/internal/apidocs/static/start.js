/* global Scalar */

/** @type {string} The URL of this server, including the path prefix of a proxy. */
const server = new URL('.', location.href).href.replace(/\/$/, '')

/** The steps of a checkout, which lead their sections. Other operations keep their order. */
const checkout = ['post /v1/validations', 'post /v1/redemptions', 'post /v1/redemptions/{redemptionId}/returns', 'put /v1/orders/{orderId}']

/** @param {{ method: string, path: string }} operation */
const rank = ({ method, path }) => (checkout.includes(`${method} ${path}`) ? 0 : 1)

Scalar.createApiReference('#reference', {
  url: `${server}/openapi.yaml`,
  servers: [{ url: server }],
  documentDownloadType: 'direct',
  hideModels: true,
  operationsSorter: (a, b) => rank(a) - rank(b),
  // These features rely on Scalar's hosted services.
  withDefaultFonts: false,
  telemetry: false,
  hideClientButton: true,
  showDeveloperTools: 'never',
  agent: { disabled: true },
  mcp: { disabled: true },
})
