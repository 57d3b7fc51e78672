package bulk

import (
	"fmt"
	"hash/crc32"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An import changes no code that is there. Who brings a later export has to hear where it says something else.

// standing is what a code is worth, as far as two rows or a row and a code are compared.
type standing struct {
	balance, until, used int64
	limit                int64  // of uses; 0 for none of its own
	discount             uint32 // a checksum; 0 for none of its own
	currency             uint16
	card, off            bool
}

// standingsMax bounds memory: a row is compared with the first ones of its file.
const standingsMax = 100_000

func standingOfRow(row *wire.VoucherImport, spec *shard.Spec) standing {
	s := standing{used: row.Redemption.RedeemedQuantity.Or(0), discount: crc32.ChecksumIEEE(spec.Discount), off: spec.Mask&shard.SpecDisabled != 0}
	if spec.Mask&shard.SpecUntil != 0 {
		s.until = spec.Until
	}
	if row.Redemption.Quantity.Set && spec.Mask&shard.SpecLimit != 0 {
		s.limit = spec.Limit
	}
	if row.Gift != nil && spec.Mask&shard.SpecGift != 0 {
		if s.card, s.balance, s.currency = true, spec.Gift, spec.Currency; spec.Opening != nil {
			s.balance = spec.Opening.Balance
		}
	}
	return s
}

func standingOfCode(v *shard.CodeView) standing {
	s := standing{used: v.Used, discount: crc32.ChecksumIEEE(v.Discount), off: v.Disabled, card: v.IsGift, balance: v.Balance, currency: v.Currency}
	if v.Mask&shard.SpecUntil != 0 {
		s.until = v.Until
	}
	if v.Mask&shard.SpecLimit != 0 {
		s.limit = v.Limit
	}
	return s
}

// differences says in what a row is not as the code that stays; a line for each, and "" for nothing.
// What the row leaves open is not compared.
func (row standing) differences(stays standing) string {
	var all []string
	say := func(what string, said, kept any) {
		all = append(all, fmt.Sprintf("%s: %v in this row, and it stays %v", what, said, kept))
	}
	if row.card && stays.card && (row.balance != stays.balance || row.currency != stays.currency) {
		say("balance", row.money(), stays.money())
	}
	if row.off != stays.off {
		say("active", !row.off, !stays.off)
	}
	if row.until != 0 && stays.until != 0 && row.until != stays.until {
		say("end", time.UnixMilli(row.until).UTC().Format(time.RFC3339), time.UnixMilli(stays.until).UTC().Format(time.RFC3339))
	}
	if row.limit != 0 && stays.limit != 0 && row.limit != stays.limit {
		say("uses in all", row.uses(), stays.uses())
	}
	if row.used != 0 && row.used != stays.used {
		say("times used", row.used, stays.used)
	}
	if row.discount != 0 && (stays.card || stays.discount != 0 && row.discount != stays.discount) || row.card && !stays.card {
		all = append(all, "this row gives something else")
	}
	return strings.Join(all, "\n")
}

func (s standing) uses() any {
	if s.limit == shard.Unlimited {
		return "∞"
	}
	return s.limit
}

func (s standing) money() string { return wire.Money(s.balance, coupon.Currency(s.currency).String()) }
