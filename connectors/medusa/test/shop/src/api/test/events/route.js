// Loses the shop's events from now on, or no longer, as a crash of its event bus would.
const { Modules } = require('@medusajs/framework/utils')

exports.POST = (req, res) => {
  const emitter = req.scope.resolve(Modules.EVENT_BUS).eventEmitter_
  if (req.body.lost) emitter.emit = () => false
  else delete emitter.emit
  res.json({})
}
