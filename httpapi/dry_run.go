package httpapi

import (
	"bytes"
	"io"
	"mime/multipart"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/api/dryrun"
	"github.com/scrip-engine/scrip/wire"
)

// ignoresDry reports whether the route changes nothing, so that every request is a dry run.
func (r *route) ignoresDry() bool {
	isPlainRead := r.method == get && r.access != accessChange && r.dry != dryHandled

	return isPlainRead || r.dry == dryHarmless
}

// checkDryRun applies the route's dryPolicy, and sets x.dry. The fast path skips it: its requests
// have no such query, and its routes either ignore or decode the flag.
func (x *exchange) checkDryRun() error {
	if x.route.ignoresDry() {
		return nil
	}

	if args := x.http.QueryArgs(); args.Len() > 0 {
		if err := x.acceptDryFlags(dryrun.InParams(args), wire.KeyInvalidQueryParams); err != nil {
			return err
		}
	}

	flags, err := x.dryFlagsOfBody()
	if err != nil {
		return err
	}

	return x.acceptDryFlags(flags, wire.KeyInvalidPayload)
}

func (x *exchange) dryFlagsOfBody() ([]dryrun.Flag, error) {
	header := &x.http.Request.Header

	switch {
	case x.route.decodesDry, x.route.body.upload(), emptyBody(header):
		return nil, nil
	case x.route.body != bodyNone:
		return dryFlagsIn(x.body), nil
	}

	body, err := x.readBody(header.ContentLength(), x.route.limit)
	x.received = len(body)

	return dryFlagsIn(body), err
}

// dryFlagsIn reads JSON or a form. It disregards the content type, which routes without a body do
// not check.
func dryFlagsIn(body []byte) []dryrun.Flag {
	body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte(byteOrderMark)))
	if bytes.HasPrefix(body, []byte("{")) || bytes.HasPrefix(body, []byte("[")) {
		return dryrun.InJSON(body)
	}

	var form fasthttp.Args
	form.ParseBytes(body)

	return dryrun.InParams(&form)
}

// acceptDryFlags rejects all but dry=true on a route that handles it.
func (x *exchange) acceptDryFlags(flags []dryrun.Flag, invalidKey string) error {
	for _, flag := range flags {
		switch {
		case x.route.dry != dryHandled:
			return errNoDryRun(flag.Name)
		case flag.Name != dryrun.Name:
			return rejectField(invalidKey, flag.Name, flag.Name+` is not known; did you mean "dry"?`)
		case flag.Value != "true":
			return rejectField(invalidKey, flag.Name, "dry must be true or false")
		}

		x.dry = true
	}

	return nil
}

func errNoDryRun(name string) *wire.Error {
	return rejectField(wire.KeyNotSupported, name, name+" "+dryrun.Unsupported)
}

// checkDryPart rejects the flag in a multipart form. It cannot be honored there, because it may
// follow the file, which is processed as it arrives.
func (x *exchange) checkDryPart(part *multipart.Part) error {
	const valueBytesMax = 16

	name := part.FormName()
	if x.dry || x.route.ignoresDry() || !dryrun.IsName([]byte(name)) {
		return nil
	}

	switch value, err := io.ReadAll(io.LimitReader(part, valueBytesMax)); {
	case err != nil:
		return formError(err)
	case !dryrun.IsSet([]byte(name), value):
		return nil
	case x.route.dry != dryHandled:
		return errNoDryRun(name)
	}

	return rejectField(wire.KeyInvalidPayload, name, name+" cannot be a form field: add dry=true to the URL")
}

// checkTrailingParts applies checkDryPart to the parts after the file.
func (x *exchange) checkTrailingParts(form *multipart.Reader) error {
	for { // bounded by the size limit of the upload
		part, err := form.NextRawPart()
		if err != nil {
			return nil // the file is complete, even if the form does not end properly
		}

		if err := x.checkDryPart(part); err != nil {
			return err
		}
	}
}

// checkOpsDryRun rejects the flag on the ops port, which has no previews.
func checkOpsDryRun(ctx *fasthttp.RequestCtx) *wire.Error {
	flags := append(dryrun.InParams(ctx.QueryArgs()), dryFlagsIn(ctx.PostBody())...)
	if len(flags) == 0 {
		return nil
	}

	return errNoDryRun(flags[0].Name)
}
