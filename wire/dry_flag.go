package wire

import "github.com/scrip-engine/scrip/internal/api/dryrun"

// The server scans most bodies for a dry run flag before it decodes them. The decoders of checkout
// requests detect the flag themselves, which saves that pass.

// noteDryFlag records whether the current field, which the decoder will not store, requests a dry
// run. It does not consume the value.
func (f *fields) noteDryFlag() {
	if !dryrun.IsName(f.it.key) {
		return
	}

	f.skippedDry = f.skippedDry || !f.r.isDryOff()
}

// isDryOff reports whether the next value makes a flag count as absent. It does not consume the value.
func (r *reader) isDryOff() bool {
	ahead := r.d
	ahead.Next()

	value, err := ahead.Raw()

	return err == nil && dryrun.IsOff(value)
}

// skipDryOff consumes the value of the current field if that is a flag which counts as absent.
func (f *fields) skipDryOff() bool {
	return f.names[f.index] == dryrun.Name && f.r.isDryOff() && f.r.d.Skip() == nil
}

func errNoDryRun() *FieldError { return notSupported(dryrun.Name, dryrun.Unsupported) }

func errMisspelledDry() *FieldError {
	return fieldErr(KeyInvalidPayload, dryrun.Name, "must be true for a dry run; dry_run and dryRun are not supported")
}
