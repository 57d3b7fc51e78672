package due

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Due does for one engine what the package promises.
type Due struct {
	core    *core.Core
	offers  *offers.Offers
	handout *handout.Handout
	Post    Post

	timers      core.DocumentCache[timer]
	automations core.DocumentCache[automations]
}

// Post is what this package asks of the one that has the mails.
type Post struct {
	// Room is how many letters the queue of a project takes now.
	Room func(project uint32) int
	// Envelope is a letter as a document of the queue.
	Envelope func(l *core.Letter) (catalog.DocumentEntry, error)
	// Wording is what a mail says to who reads some languages, in which of them, and what the shop is called.
	Wording func(project uint32, template, languages string) (text mails.Text, language, shop string, err error)
	// Address is that of a path for who reads it in a mail.
	Address func(path string) string
	// CardErrors returns the delivery errors of gift card emails, by mailName.
	CardErrors func(project uint32) map[string]string
	// Admins are who is told of budgets.
	Admins func() []wire.StaffMember
}

// New returns it for what is on offer.
func New(c *core.Core, o *offers.Offers, h *handout.Handout) *Due {
	e := &Due{core: c, offers: o, handout: h}
	e.timers.Most = catalog.DocumentsMax
	return e
}

// roundEvery is how long a till waits for its card at most.
const roundEvery = 200 * time.Millisecond

// Lead is the work of the node that leads. No card waits for ten thousand birthdays.
func (e *Due) Lead() []func(context.Context) {
	return []func(context.Context){
		func(ctx context.Context) { e.run(ctx, (*project).serve) },
		func(ctx context.Context) { e.run(ctx, (*project).automate) },
	}
}

// run runs until ctx ends.
func (e *Due) run(ctx context.Context, work func(*project, context.Context) error) {
	t := time.NewTicker(roundEvery)
	defer t.Stop()
	for known := (memory{}); ; {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := e.round(ctx, known, work); err != nil && ctx.Err() == nil {
			e.core.WarnSeldom("due", "scheduled task delayed", "error", err)
		}
	}
}

// memory is what a leader remembers from one round to the next, by project. It saves work, and decides nothing.
type memory map[uint32]*project

// project is one in which something may be due.
type project struct {
	*Due
	ordinal uint32
	call    core.Call
	places  map[string]*place
	timers  timersSeen
	budgets budgetsSeen
}

// Round does some of all that is due, as a leader would that has just begun.
func (e *Due) Round(ctx context.Context) error {
	return errors.Join(e.round(ctx, memory{}, (*project).automate), e.round(ctx, memory{}, (*project).serve))
}

// round does some work in each project. What fails holds up nothing else, and is found again.
func (e *Due) round(ctx context.Context, known memory, work func(*project, context.Context) error) (err error) {
	v := e.core.Catalog.View()
	if !v.HasDocuments() {
		return nil
	}
	for _, p := range v.Projects() {
		if !p.Active || v.CountDocuments(p.Ordinal, catalog.DocumentDueState) == 0 {
			continue
		}
		if known[p.Ordinal] == nil {
			known[p.Ordinal] = e.project(p.Ordinal)
		}
		err = errors.Join(err, work(known[p.Ordinal], ctx))
	}
	return err
}

// serve does what somebody waits for: cards and mails.
func (p *project) serve(ctx context.Context) error {
	return errors.Join(p.followRefunds(ctx), p.followOrders(ctx), p.ringTimers(ctx), p.postLetters(ctx))
}

// automate does what the project has switched on. The team comes first where the hour has few messages left.
func (p *project) automate(ctx context.Context) (err error) {
	a := p.switchedOn(p.ordinal)
	for _, work := range [...]func(context.Context, *automations) error{p.watchBudgets, p.followPaid, p.goThroughCustomers} {
		if len(a.Kinds) == 0 || !p.mayTell(a) {
			break
		}
		if failed := work(ctx, a); !errors.Is(failed, errLater) {
			err = errors.Join(err, failed)
		}
	}
	return err
}

func (e *Due) project(ordinal uint32) *project {
	return &project{Due: e, ordinal: ordinal, call: core.OwnCall(ordinal), places: map[string]*place{}}
}

func (p *project) settings() *catalog.Project { return p.core.Catalog.View().Project(p.ordinal) }

func (p *project) now() int64 { return p.core.Clock.UnixMilli() }
