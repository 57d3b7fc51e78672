import { model } from '@medusajs/framework/utils'

/** One row for each order, by the order's id. `Row` of the library explains the fields. */
export const ScripOutbox = model
  .define('scrip_outbox', {
    id: model.id().primaryKey(),
    marks: model.number().default(1),
    done: model.number().default(0),
    version: model.number().default(0),
    not_before: model.dateTime(),
    attempts: model.number().default(0),
    problem: model.text().nullable(),
    note: model.text().nullable(),
  })
  .indexes([
    { name: 'IDX_scrip_outbox_due', on: ['not_before'], where: 'marks > done AND deleted_at IS NULL' },
    { name: 'IDX_scrip_outbox_problem', on: ['id'], where: 'problem IS NOT NULL AND deleted_at IS NULL' },
  ])
