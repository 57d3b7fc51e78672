// Preloaded into the test shops. Neither shop's Stripe plugin has a host option, so this sends the
// SDK's requests to the stand-in on STRIPE_PORT and rejects every other HTTPS request.
const http = require('node:http')
const https = require('node:https')

https.request = ({ host, path, method, headers }) => {
  if (host !== 'api.stripe.com') throw new Error(`The test shop must not contact ${host}.`)
  const request = http.request({ host: '127.0.0.1', port: Number(process.env.STRIPE_PORT), path, method, headers, agent: false })
  // The SDK waits for the TLS handshake before it writes the body.
  return request.once('socket', (socket) => socket.once('connect', () => socket.emit('secureConnect')))
}
