// Changes the plugin's options, which saves a restart.
exports.POST = (req, res) => {
  Object.assign(req.scope.resolve('scrip').settings, req.body)
  res.json({})
}
