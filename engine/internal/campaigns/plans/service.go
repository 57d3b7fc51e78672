package plans

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// draftsMax bounds the drafts that a node builds at once. Each can take a core for seconds.
const draftsMax = 2

// Service previews, applies and exports promotion plans.
type Service struct {
	core          *core.Core
	domain        *domain.Service
	lists         *lists.Service
	qualification *qualification.Service
	redemption    *redemption.Service
	vouchers      *vouchers.Service
	campaigns     *campaigns.Service
	reports       *reports.Service

	batchSize  int           // if set, by tests, the changes per plan
	drafting   chan struct{} // semaphore
	refreshing chan struct{} // semaphore, so that readers cannot block drafts
	wake       chan struct{} // signals a new job
	heap       heapLedger
	freshness  core.Decoded[catalog.Document, freshness]
}

// New returns a Service.
func New(b *bootstrap.Base) *Service {
	return &Service{
		core: b.Core, domain: b.Domain, lists: b.Lists, redemption: b.Redemption, qualification: b.Qualification,
		vouchers: b.Vouchers, campaigns: b.Campaigns, reports: b.Reports,
		drafting:   make(chan struct{}, draftsMax),
		refreshing: make(chan struct{}, 1),
		wake:       make(chan struct{}, 1),
		heap:       heapLedger{room: heapRoomOf(b.Node.Settings.Memory, b.Core)},
	}
}

// authorize rejects a caller or a node that cannot apply a plan.
func (svc *Service) authorize(ctx context.Context, c *core.Call) error {
	if err := svc.domain.MayEdit(ctx, c); err != nil {
		return err
	}

	if !c.Caller.May(staff.Offers, staff.Change) {
		return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot change promotions")
	}

	return svc.core.CheckWritable(c)
}

// digestOf identifies values that have a JSON form.
func digestOf(values ...any) string {
	sum := sha256.Sum256([]byte(domain.MustJSON(values)))

	return hex.EncodeToString(sum[:16])
}

// selectionOf is digestOf(changes, basis) without the whole text in memory.
func selectionOf(changes []catalog.PromotionChange, basis string) string {
	if len(changes) == 0 {
		return digestOf(changes, basis)
	}

	hash := sha256.New()

	before := "[["
	for i := range changes {
		hash.Write([]byte(before + domain.MustJSON(&changes[i])))
		before = ","
	}

	hash.Write([]byte("]," + domain.MustJSON(basis) + "]"))

	return hex.EncodeToString(hash.Sum(nil)[:16])
}
