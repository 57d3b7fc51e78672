package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/constant"
	"go/format"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// tree is a source tree compiled with the current toolchain.
type tree struct {
	module  string
	exports map[string]string // file of export data by import path
	public  []string          // importable packages, relative to the module
	types.Importer
}

// goList runs `go list` in dir.
func goList(dir string, args ...string) ([]byte, error) {
	cmd := exec.Command("go", append([]string{"list"}, args...)...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list %s: %w", args[0], err)
	}
	return out, nil
}

// load compiles every package in dir that another module can import.
func load(dir string) (*tree, error) {
	t := &tree{exports: map[string]string{}}
	name, err := goList(dir, "-m")
	if err != nil {
		return nil, err
	}
	t.module = strings.TrimSpace(string(name)) + "/"
	libraries, err := goList(dir, "-f", `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, "./...")
	if err != nil {
		return nil, err
	}
	args := []string{"-export", "-deps", "-json=ImportPath,Export"}
	for path := range strings.FieldsSeq(string(libraries)) {
		if !slices.Contains(strings.Split(path, "/"), "internal") {
			t.public = append(t.public, strings.TrimPrefix(path, t.module))
			args = append(args, path)
		}
	}
	text, err := goList(dir, args...)
	if err != nil {
		return nil, err
	}
	for in := json.NewDecoder(bytes.NewReader(text)); in.More(); {
		var p struct{ ImportPath, Export string }
		if err := in.Decode(&p); err != nil {
			return nil, err
		}
		t.exports[p.ImportPath] = p.Export
	}
	t.Importer = importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		if t.exports[path] == "" {
			return nil, fmt.Errorf("no package %s is built any more", path)
		}
		return os.Open(t.exports[path])
	})
	return t, nil
}

// declarations records the exported API, and the module types it references, as Go source without
// bodies so that later toolchains can read it. Types aliased from a package's internal directory
// are attributed to that package.
type declarations struct {
	module string
	seen   map[types.Object]bool
	text   map[string]map[string]string // declarations by package path in the module, and name
	uses   map[string]map[string]bool   // imports by the same
}

func declare(t *tree) (map[string][]byte, error) {
	d := &declarations{module: t.module, seen: map[types.Object]bool{}, text: map[string]map[string]string{}, uses: map[string]map[string]bool{}}
	for _, name := range t.public {
		pkg, err := t.Import(t.module + name)
		if err != nil {
			return nil, err
		}
		for _, name := range pkg.Scope().Names() {
			if o := pkg.Scope().Lookup(name); o.Exported() {
				d.object(o)
			}
		}
	}
	if err := d.checkAliases(t); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for path, text := range d.text {
		var out strings.Builder
		fmt.Fprintf(&out, "package %s\n\n", path[strings.LastIndexByte(path, '/')+1:])
		for _, used := range slices.Sorted(maps.Keys(d.uses[path])) {
			fmt.Fprintf(&out, "import %s\n", used)
		}
		for _, name := range slices.Sorted(maps.Keys(text)) {
			out.WriteString("\n" + text[name] + "\n")
		}
		file, err := format.Source([]byte(out.String()))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		files[path] = file
	}
	return files, nil
}

// object declares o and its dependencies once.
func (d *declarations) object(o types.Object) {
	o = d.resolveAlias(o)
	if o.Pkg() == nil || !strings.HasPrefix(o.Pkg().Path(), d.module) || d.seen[o] || o.Parent() != o.Pkg().Scope() {
		return
	}
	d.seen[o] = true
	path := strings.TrimPrefix(d.owner(o.Pkg().Path()), d.module)
	if d.text[path] == nil {
		d.text[path], d.uses[path] = map[string]string{}, map[string]bool{}
	}
	w := writer{d: d, path: path}
	d.text[path][o.Name()] = w.declaration(o)
}

// owner returns the package that has path below its internal directory, or else path.
func (d *declarations) owner(path string) string {
	if parent, _, _ := strings.Cut(path, "/internal/"); strings.HasPrefix(parent, d.module) {
		return parent
	}
	return path
}

// resolveAlias returns the target if o aliases a type in its package's internal directory, and otherwise
// o.
func (d *declarations) resolveAlias(o types.Object) types.Object {
	if _, ok := o.(*types.TypeName); !ok {
		return o
	}
	var target types.Object
	if alias, ok := o.Type().(*types.Alias); ok {
		if of, ok := alias.Rhs().(*types.Alias); ok { // which is an alias itself
			target = of.Obj()
		}
	}
	if named, ok := types.Unalias(o.Type()).(*types.Named); ok && target == nil {
		target = named.Origin().Obj()
	}
	if target == nil || o.Pkg() == nil || target.Pkg() == nil || target.Pkg() == o.Pkg() || d.owner(target.Pkg().Path()) != o.Pkg().Path() || target.Name() != o.Name() {
		return o
	}
	return target
}

// checkAliases reports internal types that appear in the API without a public alias.
func (d *declarations) checkAliases(t *tree) error {
	var missing []string
	for o := range d.seen { // order: sorted below
		path := o.Pkg().Path()
		if d.owner(path) == path {
			continue
		}
		pkg, err := t.Import(d.owner(path))
		if err != nil {
			return err
		}
		if name := pkg.Scope().Lookup(o.Name()); name == nil || d.resolveAlias(name) != o {
			missing = append(missing, fmt.Sprintf("%s mentions %s.%s: add `type %[3]s = %[2]s.%[3]s` to it", d.owner(path), o.Pkg().Name(), o.Name()))
		}
	}
	if len(missing) > 0 {
		slices.Sort(missing)
		return errors.New("types that a program cannot name:\n" + strings.Join(missing, "\n"))
	}
	return nil
}

// writer writes declarations of one package.
type writer struct {
	d    *declarations
	path string
}

func (w *writer) declaration(o types.Object) string {
	switch o := o.(type) {
	case *types.Const:
		value := o.Val().ExactString()
		if o.Val().Kind() == constant.Float {
			value = o.Val().String()
		}
		if b, ok := o.Type().(*types.Basic); ok && b.Info()&types.IsUntyped != 0 {
			if b.Kind() == types.UntypedRune {
				r, _ := constant.Int64Val(o.Val())
				value = strconv.QuoteRune(rune(r))
			}
			return fmt.Sprintf("const %s = %s", o.Name(), value)
		}
		return fmt.Sprintf("const %s %s = %s", o.Name(), w.typ(o.Type()), value)
	case *types.Var:
		return fmt.Sprintf("var %s %s", o.Name(), w.typ(o.Type()))
	case *types.Func:
		body := ""
		if o.Signature().TypeParams().Len() > 0 {
			body = " {}" // only functions without type parameters may lack one
		}
		return "func " + o.Name() + w.signature(o) + body
	case *types.TypeName:
		if a, ok := o.Type().(*types.Alias); ok {
			return fmt.Sprintf("type %s%s = %s", o.Name(), w.parameters(a.TypeParams()), w.typ(a.Rhs()))
		}
		return w.defined(o, o.Type().(*types.Named))
	}
	panic(fmt.Sprintf("%T is nothing that a package declares", o))
}

func (w *writer) defined(o *types.TypeName, t *types.Named) string {
	var out strings.Builder
	fmt.Fprintf(&out, "type %s%s ", o.Name(), w.parameters(t.TypeParams()))
	switch u := t.Underlying().(type) {
	case *types.Struct:
		out.WriteString(w.fields(u))
	case *types.Interface:
		text := w.typ(u)
		out.WriteString(strings.ReplaceAll(text, "; ", "\n"))
	default:
		out.WriteString(w.typ(u))
	}
	for m := range t.Methods() {
		if !m.Exported() {
			continue
		}
		of := o.Name()
		var names []string
		for p := range m.Signature().RecvTypeParams().TypeParams() {
			names = append(names, p.Obj().Name())
		}
		if len(names) > 0 {
			of += "[" + strings.Join(names, ", ") + "]"
		}
		if _, ok := m.Signature().Recv().Type().(*types.Pointer); ok {
			of = "*" + of
		}
		fmt.Fprintf(&out, "\n\nfunc (%s) %s%s", of, m.Name(), w.signature(m))
	}
	return out.String()
}

// fields writes exported and embedded fields, and a blank field if needed to keep the struct
// incomparable.
func (w *writer) fields(s *types.Struct) string {
	var out strings.Builder
	out.WriteString("struct {\n")
	comparable := true
	for f := range s.Fields() {
		switch {
		case f.Embedded():
			fmt.Fprintf(&out, "%s\n", w.typ(f.Type()))
		case f.Exported():
			fmt.Fprintf(&out, "%s %s\n", f.Name(), w.typ(f.Type()))
		default:
			comparable = comparable && types.Comparable(f.Type())
		}
	}
	if !comparable {
		out.WriteString("_ [0]func()\n")
	}
	return out.String() + "}"
}

func (w *writer) signature(f *types.Func) string {
	w.mention(f.Signature())
	text := strings.TrimPrefix(types.TypeString(f.Signature(), w.name), "func")
	return strings.ReplaceAll(text, "#", "") // the compiler names a nameless result #rv1
}

func (w *writer) parameters(l *types.TypeParamList) string {
	var all []string
	for p := range l.TypeParams() {
		all = append(all, p.Obj().Name()+" "+w.typ(p.Constraint()))
	}
	if len(all) == 0 {
		return ""
	}
	return "[" + strings.Join(all, ", ") + "]"
}

func (w *writer) typ(t types.Type) string {
	w.mention(t)
	return types.TypeString(t, w.name)
}

// name returns the qualifier for p and records its import.
func (w *writer) name(p *types.Package) string {
	path, name := w.d.owner(p.Path()), p.Name()
	if path == w.d.module+w.path {
		return ""
	}
	if path != p.Path() {
		name = path[strings.LastIndexByte(path, '/')+1:]
	}
	w.d.uses[w.path][fmt.Sprintf("%s %q", name, path)] = true
	return name
}

// mention declares the module's types that t is made of.
func (w *writer) mention(t types.Type) {
	switch t := t.(type) {
	case *types.Alias:
		w.d.object(t.Obj())
		w.mentionAll(t.TypeArgs())
	case *types.Named:
		w.d.object(t.Origin().Obj())
		w.mentionAll(t.TypeArgs())
	case *types.Map:
		w.mention(t.Key())
		w.mention(t.Elem())
	case interface{ Elem() types.Type }: // pointers, slices, arrays, channels
		w.mention(t.Elem())
	case *types.Signature:
		w.mention(t.Params())
		w.mention(t.Results())
	case *types.Tuple:
		for v := range t.Variables() {
			w.mention(v.Type())
		}
	case *types.Struct:
		for f := range t.Fields() {
			w.mention(f.Type())
		}
	case *types.Interface:
		for m := range t.Methods() {
			w.mention(m.Type())
		}
		for e := range t.EmbeddedTypes() {
			w.mention(e)
		}
	case *types.Union:
		for part := range t.Terms() {
			w.mention(part.Type())
		}
	}
}

func (w *writer) mentionAll(l *types.TypeList) {
	for t := range l.Types() {
		w.mention(t)
	}
}
