// With node --require this Medusa says that it is one of the future.
require('@medusajs/medusa/package.json').version = '2.99.0'
