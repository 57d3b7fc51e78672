package catalog

import (
	"iter"
	"math"
)

// Query selects a page of a project's objects in creation order.
type Query[T any] struct {
	Project uint32
	// Match is an optional filter. It requires a scan of the project's objects, including ended
	// ones. Without it, the cost is Offset plus Limit.
	Match func(*T) bool
	// Descending lists the newest first.
	Descending bool
	// After is a cursor: the ordinal of the last object of the page before; 0 is
	// the beginning. Objects created meanwhile never shift a page.
	After uint32
	// Offset skips that many matches after the cursor, for numbered pages.
	Offset int
	// Limit is capped at PageMax.
	Limit int
}

// Page is the result of a Query.
type Page[T any] struct {
	Items []*T
	Total int  // all matches, ignoring the cursor
	More  bool // there is at least one after Items
}

// ListCampaigns lists campaigns, excluding deleted ones.
func (v View) ListCampaigns(q Query[Campaign]) Page[Campaign] {
	return list(v.r.projectCampaigns, v.r.campaignCount, q, func(m *Campaign) (uint32, uint32) { return m.Project, m.Ordinal })
}

// Campaigns iterates over a project's undeleted campaigns, oldest first.
func (v View) Campaigns(project uint32) iter.Seq[*Campaign] {
	return inGroup(v.r.projectCampaigns, project)
}

// CodeCampaigns iterates over a project's undeleted campaigns other than promotions, oldest first.
func (v View) CodeCampaigns(project uint32) iter.Seq[*Campaign] {
	return inGroup(v.r.codeCampaigns, project)
}

// HasExclusiveCampaign reports whether any undeleted campaign of a project is exclusive.
func (v View) HasExclusiveCampaign(project uint32) bool {
	return countOf(v.r.exclusiveCount, project) > 0
}

// ListJobs lists retained jobs.
func (v View) ListJobs(q Query[Job]) Page[Job] {
	return list(v.r.projectJobs, v.r.jobCount, q, func(j *Job) (uint32, uint32) { return j.Project, j.Ordinal })
}

// list pages through a tree that is keyed by project and ordinal.
func list[T any](objects tree[T], counts tree[int], q Query[T], place func(*T) (project, ordinal uint32)) Page[T] {
	page := Page[T]{}
	limit, skip := min(q.Limit, PageMax), q.Offset
	take := func(object *T) {
		switch {
		case skip > 0:
			skip--
		case len(page.Items) < limit:
			page.Items = append(page.Items, object)
		default:
			page.More = true
		}
	}
	q.walk(objects, place, func(object *T, behind bool) bool {
		if q.Match != nil && !q.Match(object) {
			return true
		}
		page.Total++
		if !behind {
			take(object)
		}
		return q.Match != nil || !page.More
	})
	if q.Match == nil {
		page.Total = 0
		if n, ok := counts.Get(key32(q.Project)); ok {
			page.Total = *n
		}
	}
	return page
}

// walk visits the project's objects until visit returns false. Those behind the cursor are visited
// only with Match, which must count them.
func (q *Query[T]) walk(objects tree[T], place func(*T) (project, ordinal uint32), visit func(object *T, behind bool) bool) {
	step := func(_ uint64, object *T) bool {
		project, ordinal := place(object)
		behind := q.After != 0 && ordinal <= q.After
		if q.Descending {
			behind = q.After != 0 && ordinal >= q.After
		}
		return project == q.Project && visit(object, behind)
	}
	switch {
	case !q.Descending && q.Match == nil && q.After == math.MaxUint32:
		return // nothing can follow
	case !q.Descending && q.Match == nil && q.After != 0:
		objects.Ascend(keyPair(q.Project, q.After+1), step)
	case !q.Descending:
		objects.Ascend(keyPair(q.Project, 0), step)
	case q.Match == nil && q.After != 0:
		objects.Descend(keyPair(q.Project, q.After-1), step)
	default:
		objects.Descend(keyPair(q.Project, math.MaxUint32), step)
	}
}
