package customers

import (
	"context"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Segment changes are fenced, because rules depend on them.
var segmentKind = core.DocumentKind{Kind: catalog.DocumentSegment, Name: "segment", Op: core.OpSegment, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}

// CreateSegment creates a static or filter-based customer segment.
func (svc *Service) CreateSegment(ctx context.Context, c core.Call, req *wire.SegmentCreate) (*wire.Segment, error) {
	if err := svc.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if req.Name == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	}
	content, list := domain.SetContent{Type: req.Type, Filter: req.Filter}, domain.Members(nil)
	if content.Type == "" {
		content.Type = wire.SegmentStatic
	}
	var err error
	switch {
	case content.Type != wire.SegmentStatic && len(req.Customers) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "customers", "is only for segments of type static; this one has a filter")
	case content.Type != wire.SegmentStatic:
		err = domain.CustomerFilter(&c, req.Filter)
	case len(req.Filter) > 0:
		return nil, core.Field(&c, wire.KeyInvalidPayload, "filter", "is only for segments of type auto-update or passive; this one lists its customers")
	default:
		list, err = svc.resolveCustomers(&c, req.Customers)
	}
	if err != nil {
		return nil, err
	}
	d, err := svc.domain.CreateSet(ctx, &c, segmentKind, req, req.Name, &content, list)
	if err != nil {
		return nil, err
	}
	return svc.renderSegment(svc.core.Catalog.View(), d), nil
}

func (svc *Service) resolveCustomers(c *core.Call, refs []string) (list domain.Members, err error) {
	p := domain.ProjectOf(c, svc.core.Catalog.View())
	var v tables.CustomerView
	for i, ref := range refs {
		if !svc.domain.FindCustomer(p, ref, &v) {
			return nil, core.MissingRef(c, "customer", ref, "customers["+strconv.Itoa(i)+"]")
		}
		list = append(list, domain.CustomerNumber(v.ID))
	}
	return list, nil
}

// Segment reads a segment by its id or name.
func (svc *Service) Segment(ctx context.Context, c core.Call, ref string) (*wire.Segment, error) {
	d, err := svc.core.FindDocument(ctx, &c, segmentKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.renderSegment(svc.core.Catalog.View(), d), nil
}

// Segments lists segments.
func (svc *Service) Segments(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Segment], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, segmentKind, p, wire.ListData, nil,
		func(v catalog.View, d *catalog.Document) wire.Segment { return *svc.renderSegment(v, d) })
}

// DeleteSegment deletes a segment. Conditions on it then evaluate to unknown.
func (svc *Service) DeleteSegment(ctx context.Context, c core.Call, ref string) error {
	return svc.core.DeleteDocument(ctx, &c, segmentKind, ref)
}

// CustomerSegments lists the segments that a customer is in.
func (svc *Service) CustomerSegments(ctx context.Context, c core.Call, ref string) (*wire.List[wire.SegmentName], error) {
	customer, err := svc.CurrentCustomer(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	p := domain.Profile{ID: customer.ID, Created: customer.Created, Updated: customer.Updated, Now: svc.core.Clock.UnixMilli()}
	if err := domain.DecryptProfile(customer, &p.Customer); err != nil {
		return nil, core.AsWire(&c, err)
	}
	v := svc.core.Catalog.View()
	project := domain.ProjectOf(&c, v)
	out := lists.EmptyList[wire.SegmentName](wire.ListData)
	v.EachDocument(project.Ordinal, catalog.DocumentSegment, func(d *catalog.Document) {
		if in, _ := svc.InSegment(v, project, d, &p, nil); in {
			out.Data = append(out.Data, wire.SegmentName{ID: d.ID, Name: d.Key, Object: "segment"})
		}
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// isInSegment tests a customer by ID. An erased customer is in no segment.
func (svc *Service) isInSegment(v catalog.View, p *catalog.Project, segment *catalog.Document, id coupon.ID) bool {
	var customer tables.CustomerView
	if !svc.core.ShardOf(id.Slot).State.Customer(p.Ordinal, id, &customer) {
		return false
	}
	facts := domain.Profile{ID: customer.ID, Created: customer.Created, Updated: customer.Updated, Now: svc.core.Clock.UnixMilli()}
	if domain.DecryptProfile(&customer, &facts.Customer) != nil {
		return false
	}
	in, _ := svc.InSegment(v, p, segment, &facts, nil)
	return in
}

// segmentCustomers returns the customers of a static segment.
func (svc *Service) segmentCustomers(v catalog.View, d *catalog.Document) (ids []coupon.ID) {
	set, ok := svc.domain.Sets.Of(v, d)
	if !ok {
		return nil
	}
	for _, n := range set.Members {
		ids = append(ids, domain.CustomerOfNumber(n))
	}
	return ids
}

func (svc *Service) renderSegment(v catalog.View, d *catalog.Document) *wire.Segment {
	out := &wire.Segment{ID: d.ID, Name: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: domain.ChangedAt(d), Object: "segment"}
	var content domain.SetContent
	if err := domain.ReadContent(d.Body, &content); err != nil {
		return out // written by a newer version
	}
	if out.Type, out.Filter = content.Type, content.Filter; out.Type == wire.SegmentStatic {
		out.CustomersCount = wire.Some(int64(len(svc.segmentCustomers(v, d))))
	}
	return out
}
