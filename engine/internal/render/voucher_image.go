package render

import (
	"crypto/subtle"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/codeimage"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Browsers and email clients load a code's QR code and barcode without an API key, so the URL is
// signed:
//
//	assets/{qr|barcode}_{voucher ID without prefix}_{32-character signature}.{png|svg}

const (
	pictureQR      = "qr_"
	pictureBarcode = "barcode_"
)

// FullVoucher extends Voucher for responses about the voucher itself.
func (svc *Service) FullVoucher(v catalog.View, code *tables.CodeView) *wire.Voucher {
	out := svc.Voucher(v, code)
	if out.ID == "" || out.Deleted {
		return out
	}
	svc.domain.LogOmitted(svc.PortableUsage(out, code, usersShownMax))
	out.Categories = domain.CategoriesOf(v, code.Project, out.Category)
	if svc.domain.IsPINLocked(code) {
		out.PINWaitUntil = wire.Time(code.PINWait)
	}
	svc.Assets(v, code, out)
	if c := v.Campaign(code.Campaign); c != nil && domain.DefaultsOf(v.Project(c.Project)).VoucherifyFormat {
		out.ValidationAssignment = WithOwn(out.ValidationAssignment, Assignments(v, c))
	}
	return out
}

// Assets adds a code's image URLs and formats an inherited discount like its campaign's.
func (svc *Service) Assets(v catalog.View, code *tables.CodeView, out *wire.Voucher) {
	if out.ID == "" || out.Deleted {
		return
	}
	if code.Mask&tables.SpecDiscount == 0 {
		domain.OmitImplicitEffect(v.Campaign(code.Campaign), out.Discount)
	}
	name := strings.TrimPrefix(out.ID, coupon.PrefixVoucher) + "_" + svc.PictureSignature(out.ID)
	out.Assets = &wire.VoucherAssets{QR: svc.asset(pictureQR + name)}
	if codeimage.HasBarcode(out.Code) {
		out.Assets.Barcode = svc.asset(pictureBarcode + name)
	}
}

func (svc *Service) asset(id string) *wire.Asset {
	return &wire.Asset{ID: id, URL: svc.domain.URLFor("/assets/" + id + ".png")}
}

func (svc *Service) PictureSignature(voucher string) string {
	h := svc.core.Secret.ImageHash([]byte(voucher))
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

// Picture renders a code as an image. id comes from the image URL and may end in .png or .svg.
func (svc *Service) Picture(id string) (image []byte, contentType string, err error) {
	var c core.Call
	name, svg := strings.CutSuffix(id, ".svg")
	name = strings.TrimSuffix(name, ".png")
	draw := codeimage.QR
	rest, isQR := strings.CutPrefix(name, pictureQR)
	if !isQR {
		draw = codeimage.Barcode
		rest, _ = strings.CutPrefix(name, pictureBarcode)
	}
	voucher, signature, _ := strings.Cut(rest, "_")
	voucher = coupon.PrefixVoucher + voucher
	place, ok := svc.core.Secret.ParseID(coupon.PrefixVoucher, voucher)
	if !ok || subtle.ConstantTimeCompare([]byte(signature), []byte(svc.PictureSignature(voucher))) == 0 || !isQR && !strings.HasPrefix(name, pictureBarcode) {
		return nil, "", core.Missing(&c, "asset", id)
	}
	var l shard.Look
	found := svc.findPictured(place, &l) || svc.core.TryBarrier() && svc.findPictured(place, &l)
	if l.Err != nil {
		return nil, "", core.AsWire(&c, l.Err)
	}
	if !found || !isQR && !codeimage.HasBarcode(string(l.View.Code)) {
		return nil, "", core.Missing(&c, "asset", id)
	}
	drawn, err := draw(string(l.View.Code))
	if err != nil {
		return nil, "", err
	}
	if svg {
		return drawn.SVG(), "image/svg+xml", nil
	}
	image, err = drawn.PNG()
	return image, "image/png", err
}

// findPictured reads a code of any project, and reports whether it exists. It sets l.Err.
func (svc *Service) findPictured(id coupon.ID, l *shard.Look) bool {
	if ref := svc.domain.RefByID(new(catalog.Project), id); ref.Known {
		ref.Group.State.Look(&ref.Query, l)
	}

	return l.View.Found && !svc.domain.IsDeleted(&l.View)
}
