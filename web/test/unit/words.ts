// What words.test.mjs needs, as one module: plurals are known only to the copy that has made them.
export * from '../../src/text/english-words'
export * from '../../src/text/plural'
export * from '../../src/text/translation'
