package due

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
)

// Due does for one engine what the package promises.
type Due struct {
	core   *core.Core
	offers *offers.Offers
	Post   Post

	timers core.DocumentCache[timer]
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
}

// New returns it for what is on offer.
func New(c *core.Core, o *offers.Offers) *Due {
	e := &Due{core: c, offers: o}
	e.timers.Most = catalog.DocumentsMax
	return e
}

// roundEvery is how long a till waits for its card at most.
const roundEvery = 200 * time.Millisecond

// Lead is the work of the node that leads.
func (e *Due) Lead() []func(context.Context) { return []func(context.Context){e.run} }

// run runs until ctx ends.
func (e *Due) run(ctx context.Context) {
	t := time.NewTicker(roundEvery)
	defer t.Stop()
	for memory := (Memory{}); ; {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := e.Round(ctx, memory); err != nil && ctx.Err() == nil {
			e.core.WarnSeldom("due", "something that is due waits", "error", err)
		}
	}
}

// Memory is what a leader remembers from one round to the next, by project. It saves work, and decides nothing.
type Memory map[uint32]*project

// project is one in which something may be due.
type project struct {
	*Due
	ordinal uint32
	call    core.Call
	places  map[string]*place
	timers  timersSeen
}

// Round does some of what is due in each project. What fails holds up nothing else, and is found again.
func (e *Due) Round(ctx context.Context, memory Memory) (err error) {
	v := e.core.Catalog.View()
	if !v.HasDocuments() {
		return nil
	}
	for _, p := range v.Projects() {
		if !p.Active || v.CountDocuments(p.Ordinal, catalog.DocumentDueState) == 0 {
			continue
		}
		if memory[p.Ordinal] == nil {
			memory[p.Ordinal] = e.project(p.Ordinal)
		}
		of := memory[p.Ordinal]
		err = errors.Join(err, of.followOrders(ctx), of.ringTimers(ctx), of.postLetters(ctx))
	}
	return err
}

func (e *Due) project(ordinal uint32) *project {
	return &project{Due: e, ordinal: ordinal, call: core.OwnCall(ordinal), places: map[string]*place{}}
}

func (p *project) settings() *catalog.Project { return p.core.Catalog.View().Project(p.ordinal) }

func (p *project) now() int64 { return p.core.Clock.UnixMilli() }
