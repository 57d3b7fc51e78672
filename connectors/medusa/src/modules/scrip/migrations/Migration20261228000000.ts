import { Migration } from '@medusajs/framework/mikro-orm/migrations'

/** Lets the scheduled job find stored PINs without scanning every cart. */
export class Migration20261228000000 extends Migration {
  override async up(): Promise<void> {
    this.addSql(`create index if not exists "IDX_scrip_cart_pin" on "scrip_cart" ("id") where jsonb_path_exists(held, '$.cards[*].pin') and deleted_at is null;`)
  }

  override async down(): Promise<void> {
    this.addSql('drop index if exists "IDX_scrip_cart_pin";')
  }
}
