// Runs the plugin's scheduled job now, so that tests need not wait for the next minute.
const { resolve } = require('node:path')

exports.POST = async (req, res) => {
  await require(resolve('node_modules/@scrip/medusa/.medusa/server/src/jobs/settle.js')).default(req.scope)
  res.json({})
}
