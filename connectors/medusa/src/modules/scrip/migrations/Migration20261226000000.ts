import { Migration } from '@medusajs/framework/mikro-orm/migrations'

const tables = {
  scrip_cart: '"held" jsonb not null',
  scrip_outbox: `"marks" integer not null default 1, "done" integer not null default 0, "version" integer not null default 0,
    "not_before" timestamptz not null, "attempts" integer not null default 0, "problem" text null, "note" text null`,
  scrip_value: '"value" text not null',
}

export class Migration20261226000000 extends Migration {
  override async up(): Promise<void> {
    for (const [name, columns] of Object.entries(tables)) {
      this.addSql(`create table if not exists "${name}" ("id" text not null, ${columns},
        "created_at" timestamptz not null default now(), "updated_at" timestamptz not null default now(), "deleted_at" timestamptz null,
        constraint "${name}_pkey" primary key ("id"));`)
      this.addSql(`create index if not exists "IDX_${name}_deleted_at" on "${name}" ("deleted_at") where deleted_at is null;`)
    }
    this.addSql('create index if not exists "IDX_scrip_outbox_due" on "scrip_outbox" ("not_before") where marks > done and deleted_at is null;')
    this.addSql('create index if not exists "IDX_scrip_outbox_problem" on "scrip_outbox" ("id") where problem is not null and deleted_at is null;')
    // Orders before the installation are historical. The library's default cutoff is five minutes before its first scan.
    this.addSql(`insert into "scrip_value" ("id", "value") values ('history-before', '${Date.now()}') on conflict do nothing;`)
  }

  override async down(): Promise<void> {
    for (const name of Object.keys(tables)) this.addSql(`drop table if exists "${name}";`)
  }
}
