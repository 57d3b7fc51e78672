// embed.mjs FOLDER: copies the library's source into a plugin, which compiles it as its own.
// A packed plugin then installs with every package manager, and needs no registry for the library.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const header = '// A copy of connectors/node/src. Change it there.\n'
const [folder] = process.argv.slice(2)
if (!folder) {
  console.error('embed: specify a directory, such as src/connector')
  process.exit(2)
}
const isCopy = (entry) => entry.isFile() && readFileSync(join(folder, entry.name), 'utf8').startsWith(header)
const other = existsSync(folder) && readdirSync(folder, { withFileTypes: true }).find((entry) => !isCopy(entry))
if (other) {
  console.error(`embed: ${folder} contains ${other.name}, which is not part of the library. Use a dedicated directory`)
  process.exit(1)
}
rmSync(folder, { recursive: true, force: true })
mkdirSync(folder, { recursive: true })
const source = new URL('src/', import.meta.url)
for (const name of readdirSync(source)) {
  writeFileSync(join(folder, name), header + readFileSync(new URL(name, source), 'utf8'))
}
