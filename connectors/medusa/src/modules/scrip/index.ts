import { Module } from '@medusajs/framework/utils'
import ScripService from './service'

export type { ScripOptions } from './options'

export const SCRIP_MODULE = 'scrip'

export default Module(SCRIP_MODULE, { service: ScripService })
