Object.defineProperty(exports, '__esModule', { value: true })

exports.default = async function logBeyondLimit({ event: { data } }) {
  console.log('event', data.id, data.code, data.amount, data.key)
}
exports.config = { event: 'scrip.sold_beyond_limit' }
