package offers

import (
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// A limit by identifier counts what the request names. A phone number or an e-mail address is compared as those of
// customers are: else each way to write it would be another phone.

// subjectOf is the value of an identifier as it is counted.
func subjectOf(p *catalog.Project, typed string) string {
	if phone := coupon.PhoneName(typed); phone != "" {
		return phone
	}
	if mail := coupon.EmailName(typed, p.EmailIdentity == emailMailbox); mail != "" {
		return mail
	}
	return typed
}

// lessTyped is the limit less what was counted under the text as it was typed, before contacts were compared. Nothing
// is added there any more.
func (ld *loader) lessTyped(p *redeemable, l *catalog.Limit, zone *time.Location, subject, typed string) *catalog.Limit {
	if typed == subject {
		return l
	}
	v := &p.Look.View
	take := ld.E.TakeOf(LimitAt(l, ld.Now, zone), v, typed)
	used := ld.group.State.LookTakes(nil, v.Campaign, []shard.Take{take}, coupon.ID{}, coupon.Hash{})[0].Used
	if used == 0 {
		return l
	}
	less := *l
	less.Most = max(l.Most-used, 0)
	return &less
}
