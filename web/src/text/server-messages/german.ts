import { backtests } from './backtests'
import { branches } from './branches'
import { columns } from './columns'
import { counter } from './counter'
import { files } from './files'
import { forms } from './forms'
import { limits } from './limits'
import { office } from './office'
import { plans } from './plans'
import { rarely } from './rarely'
import { refused } from './refused'
import { requests } from './requests'
import { systems } from './systems'

/** German server messages. web/said_test.go reports missing translations. */
export const germanSentences: Record<string, string> = { ...backtests, ...branches, ...counter, ...limits, ...office, ...plans, ...refused, ...requests, ...rarely, ...forms, ...columns, ...files, ...systems }
