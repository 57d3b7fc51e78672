package access

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// exportPagesMax limits each list of an export to 10,000 entries.
const exportPagesMax = 100

// PortalExport exports the signed-in customer's data.
func (p *Service) PortalExport(ctx context.Context, c core.Call, s auth.Shopper) (*wire.PortalExport, error) {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}

	return p.exportCustomer(ctx, call, core.AsShopper(call).ID)
}

// ExportCustomer exports the data of a customer, given their ID or source ID.
func (p *Service) ExportCustomer(ctx context.Context, c core.Call, ref string) (*wire.PortalExport, error) {
	if !c.Caller.May(staff.Customers, staff.Read) {
		return nil, core.Fail(&c, wire.KeyForbidden, "Exporting a customer also requires access to customers")
	}

	out, err := p.exportCustomer(ctx, &c, ref)
	if err != nil {
		return nil, err
	}

	p.domain.Audit(ctx, &c, "customer.exported", out.Customer.ID)

	return out, nil
}

func (p *Service) exportCustomer(ctx context.Context, c *core.Call, ref string) (*wire.PortalExport, error) {
	customer, err := p.customers.Customer(ctx, *c, ref)
	if err != nil {
		return nil, err
	}

	if err := p.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}

	out := &wire.PortalExport{Customer: customer, ExportedAt: wire.Time(p.core.Clock.UnixMilli()), Object: "customer_export"}

	out.Codes, err = collectPages(out, "codes", func(page queries.Page) (*wire.List[wire.Voucher], error) {
		return p.vouchers.Vouchers(ctx, *c, queries.VoucherQuery{Page: page, Customer: customer.ID})
	})
	if err != nil {
		return nil, err
	}

	out.Redemptions, err = collectPages(out, "redemptions", func(page queries.Page) (*wire.List[wire.RedemptionEntry], error) {
		return p.reports.Redemptions(ctx, *c, queries.RedemptionQuery{Page: page, Customer: customer.ID})
	})
	if err != nil {
		return nil, err
	}

	out.Orders, err = collectPages(out, "orders", func(page queries.Page) (*wire.List[wire.OrderCalculated], error) {
		return p.orders.Orders(ctx, *c, queries.OrderQuery{Page: page, Customer: customer.ID})
	})
	if err != nil {
		return nil, err
	}

	out.Events, err = collectPages(out, "events", func(page queries.Page) (*wire.List[wire.Event], error) {
		return p.publications.Activities(ctx, *c, customer.ID, queries.ActivityQuery{Page: page})
	})
	if err != nil {
		return nil, err
	}

	return out, nil
}

// collectPages reads one list of an export, and marks it as incomplete if it exceeds the limit.
func collectPages[T any](export *wire.PortalExport, name string, list func(queries.Page) (*wire.List[T], error)) ([]T, error) {
	all, next := []T{}, queries.Page{Limit: coupon.ListLimitMax}

	for range exportPagesMax {
		page, err := list(next)
		if err != nil {
			return nil, err
		}

		all = append(all, page.Data...)

		next.Cursor = page.NextCursor
		if next.Cursor == "" {
			return all, nil
		}
	}

	export.Incomplete = append(export.Incomplete, name)

	return all, nil
}
