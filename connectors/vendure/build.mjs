// Builds dist: the library is compiled into the plugin, and the page for staff goes as source, since the shop's Vite builds it.
import { execFileSync } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'

process.chdir(import.meta.dirname)
const node = (...args) => execFileSync(process.execPath, args, { stdio: ['ignore', 2, 2] })

rmSync('dist', { recursive: true, force: true })
node('../node/embed.mjs', 'src/connector')
node('node_modules/typescript/bin/tsc')
cpSync('src/dashboard', 'dist/dashboard', { recursive: true })
