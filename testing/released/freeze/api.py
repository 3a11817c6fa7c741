"""Turns rustdoc's JSON into Rust code that compiles only while every public item stays compatible."""

import re

FORMAT_VERSION = 57
# Unstable traits cannot be named. Unwind safety follows from private fields, and is not promised.
SKIPPED_TRAITS = {"Freeze", "UnsafeUnpin", "StructuralPartialEq", "TrivialClone", "UnwindSafe", "RefUnwindSafe"}
NO_GENERICS = {"params": [], "where_predicates": []}


def tagged(value):
    """The variant and the content of one of rustdoc's enums."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


class Crate:
    """The public items of one crate, and how to write their types."""

    def __init__(self, doc, exported, hidden):
        """`exported` maps the defining paths of items to public ones. This crate's items are added to it.

        `hidden` does the same for the items that the documentation hides."""
        if doc["format_version"] != FORMAT_VERSION:
            raise SystemExit(f"freeze: rustdoc wrote format {doc['format_version']}; update api.py, which reads {FORMAT_VERSION}")
        self.doc, self.exported, self.hidden = doc, exported, hidden
        self.public = {}  # id -> all public paths, the shortest first
        self.self_type = None
        self.elided = None
        root = self.item(doc["root"])
        self.walk(root, root["name"])
        for id, paths in self.public.items():
            paths.sort(key=lambda path: (path.count("::"), path))
            if str(id) in doc["paths"]:
                exported.setdefault(tuple(doc["paths"][str(id)]["path"]), paths[0])

    def item(self, id):
        return self.doc["index"].get(str(id))

    def walk(self, module, prefix):
        for item in map(self.item, module["inner"]["module"]["items"]):
            kind, inner = tagged(item["inner"])
            id, name = (inner["id"], inner["name"]) if kind == "use" else (item["id"], item["name"])
            target = self.item(id)
            if kind == "use" and inner["is_glob"]:
                self.walk(target, prefix)
            elif target and "module" in target["inner"]:
                self.walk(target, f"{prefix}::{name}")
            else:
                self.public.setdefault(id, []).append(f"{prefix}::{name}")

    def name(self, id):
        if id in self.public:
            return self.public[id][0]
        path = self.doc["paths"][str(id)]["path"]
        if tuple(path) in self.exported:
            return self.exported[tuple(path)]
        if tuple(path) in self.hidden:
            return self.hidden[tuple(path)]
        if self.doc["paths"][str(id)]["crate_id"] == 0:
            # Programs cannot name this type, but the compiler can infer it in the body of a
            # function.
            return "_"
        # Other crates define items in private modules, and export them from the first level.
        crate = {"core": "std", "alloc": "std", "serde_core": "serde", "tower_service": "tower"}.get(path[0], path[0])
        return "::".join([crate, *path[1:-1][:1], path[-1]])

    def path(self, path, bindings=()):
        return self.name(path["id"]) + self.arguments(path["args"], bindings)

    def arguments(self, args, bindings=()):
        kind, inner = tagged(args or {"angle_bracketed": {"args": [], "constraints": []}})
        if kind == "parenthesized":
            # Elided lifetimes in `Fn(&T)` are that signature's own.
            outer, self.elided = self.elided, None
            text = f"({', '.join(map(self.type, inner['inputs']))}){self.returns(inner['output'])}"
            self.elided = outer
            return text
        parts = []
        for kind, arg in map(tagged, inner["args"]):
            parts.append({"lifetime": self.lifetime, "type": self.type, "const": self.constant}[kind](arg))
        for constraint in inner["constraints"]:
            kind, binding = tagged(constraint["binding"])
            value = f" = {self.type(binding['type'])}" if kind == "equality" else f": {self.bounds(binding)}"
            parts.append(constraint["name"] + value)
        parts += bindings
        return f"<{', '.join(parts)}>" if parts else ""

    def constant(self, argument):
        """A const argument. Rustdoc gives it as in the source, where it may name a constant."""
        named = (paths[0] for id, paths in self.public.items() if paths[0].endswith(f"::{argument['expr']}"))
        # The compiler infers a private constant in the body of a function.
        private = re.fullmatch(r"[A-Z_]+_MAX", argument["expr"])
        return next((f"{{ {path} }}" for path in named), "_" if private else argument["expr"])

    def lifetime(self, name):
        return self.elided or name if name in (None, "'_") else name

    def returns(self, type):
        return f" -> {self.type(type)}" if type else ""

    def type(self, type):
        match tagged(type):
            case "resolved_path", path:
                return self.path(path)
            case "generic", "Self" if self.self_type:
                return self.self_type
            case "primitive", "never":
                return "!"
            case ("generic" | "primitive"), name:
                return name
            case "tuple", types:
                return f"({', '.join(map(self.type, types))}{',' if len(types) == 1 else ''})"
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", array:
                return f"[{self.type(array['type'])}; {array['len']}]"
            case "borrowed_ref", to:
                lifetime, target = self.lifetime(to["lifetime"]), self.type(to["type"])
                target = f"({target})" if target.startswith(("dyn ", "impl ")) else target
                return f"&{lifetime + ' ' if lifetime else ''}{'mut ' if to['is_mutable'] else ''}{target}"
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", of:
                return "dyn " + " + ".join([self.path(one["trait"]) for one in of["traits"]] + [of["lifetime"]] * bool(of["lifetime"]))
            case "qualified_path", of if of["trait"] and of["trait"]["path"]:
                return f"<{self.type(of['self_type'])} as {self.path(of['trait'])}>::{of['name']}"
            case "qualified_path", of:
                return f"{self.type(of['self_type'])}::{of['name']}"
        raise SystemExit(f"freeze: api.py cannot write the type {type}")

    def bounds(self, bounds):
        parts = []
        for kind, bound in map(tagged, bounds):
            if kind == "trait_bound":
                parts.append(("?" if bound["modifier"] == "maybe" else "") + self.path(bound["trait"]))
            elif kind == "outlives":
                parts.append(bound)
            else:
                parts.append(f"use<{', '.join(tagged(captured)[1] for captured in bound)}>")
        return " + ".join(parts)

    def generics(self, *scopes, lifetimes=(), predicates=()):
        """The parameter list and the where clause of nested scopes, and the names of their type and const parameters."""
        lifetimes, params, names, predicates = list(lifetimes), [], [], list(predicates)
        for scope in scopes:
            for param in scope["params"]:
                name, (kind, inner) = param["name"], tagged(param["kind"])
                if kind == "lifetime":
                    lifetimes.append(name + (": " + " + ".join(inner["outlives"]) if inner["outlives"] else ""))
                elif kind == "const":
                    params.append(f"const {name}: {self.type(inner['type'])}")
                    names.append(name)
                elif not inner["is_synthetic"]:
                    params.append(name + (f": {self.bounds(inner['bounds'])}" if inner["bounds"] else ""))
                    names.append(name)
            for predicate in scope["where_predicates"]:
                bound = predicate["bound_predicate"]
                predicates.append(f"{self.type(bound['type'])}: {self.bounds(bound['bounds'])}")
        return angle(lifetimes + params), f" where {', '.join(predicates)}" if predicates else "", names


def angle(parts):
    return f"<{', '.join(parts)}>" if parts else ""


def is_exhaustive(item):
    return "non_exhaustive" not in item["attrs"]


class Writer:
    """Writes one line for each thing that a program can rely on."""

    def __init__(self, crate):
        self.crate, self.lines, self.used = crate, [], {}

    def unique(self, *words):
        name = "_".join(re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", word).lower() for word in words)
        self.used[name] = self.used.get(name, 0) + 1
        return f"{name}_{self.used[name]}" if self.used[name] > 1 else name

    def fn(self, words, scopes, arguments, returns, body):
        params, where, _ = self.crate.generics(*scopes)
        self.lines.append(f"fn {self.unique(*words)}{params}({arguments}){returns}{where} {{ {body} }}")

    def item(self, id):
        crate, (path, *others) = self.crate, self.crate.public[id]
        self.lines += [""] + [f"use {other} as _;" for other in others]
        item = crate.item(id)
        kind, inner = tagged(item["inner"]) if item else ("external", None)
        crate.self_type = None
        if kind in ("struct", "enum", "type_alias"):
            scope = inner["generics"]
            crate.self_type = path + angle([param["name"] for param in scope["params"]])
        match kind:
            case "function":
                self.function(["call"], item, path, NO_GENERICS)
            case "constant":
                self.lines.append(f"const _: {crate.type(inner['type'])} = {path};")
            case "type_alias":
                self.fn([item["name"], "alias"], [scope], f"it: {crate.self_type}", "", f"let _: {crate.type(inner['type'])} = it;")
            case "struct":
                self.struct(item, inner, path)
                self.impls(item["name"], inner["impls"])
            case "enum":
                self.enum(item, inner, path)
                self.impls(item["name"], inner["impls"])
            case "trait":
                self.trait(item, inner, path)
            case "external":
                self.lines.append(f"use {path} as _;")
            case _:
                raise SystemExit(f"freeze: api.py cannot use the {kind} {path}")

    def fields(self, shape):
        """The public fields of a struct or a variant as (name, type), and whether it has no others."""
        kind, inner = tagged(shape)
        if inner is None:
            return [], True
        ids = inner if kind == "tuple" else inner["fields"]
        items = [self.crate.item(id) for id in ids if id is not None]
        complete = None not in ids if kind == "tuple" else not inner["has_stripped_fields"]
        return [(item["name"], self.crate.type(item["inner"]["struct_field"])) for item in items], complete

    def construct(self, words, scope, path, shape):
        """Building a value fails to compile when a field is added, removed or retyped."""
        (kind, inner), (fields, _) = tagged(shape), self.fields(shape)
        names = [f"field_{name}" if kind == "tuple" else name for name, _ in fields]
        value = "" if inner is None else f"({', '.join(names)})" if kind == "tuple" else f" {{ {', '.join(names)} }}"
        arguments = ", ".join(f"{name}: {type}" for name, (_, type) in zip(names, fields))
        self.fn(words, [scope], "", "", f"let _ = |{arguments}| -> {self.crate.self_type} {{ {path + value} }};")

    def struct(self, item, inner, path):
        fields, complete = self.fields(inner["kind"])
        if complete and is_exhaustive(item):
            self.construct([item["name"], "build"], inner["generics"], path, inner["kind"])
        elif fields:
            body = " ".join(f"let _: &{type} = &it.{name};" for name, type in fields)
            self.fn([item["name"], "fields"], [inner["generics"]], f"it: &{self.crate.self_type}", "", body)

    def enum(self, item, inner, path):
        arms = []
        for variant in map(self.crate.item, inner["variants"]):
            shape, name = variant["inner"]["variant"]["kind"], f"{path}::{variant['name']}"
            fields, complete = self.fields(shape)
            if complete and is_exhaustive(variant):
                self.construct([item["name"], "build", variant["name"]], inner["generics"], name, shape)
                arms.append(f"{name} {{ .. }} => {{}}")
            else:
                pattern = "".join(f"{field}: field_{field}, " for field, _ in fields)
                body = " ".join(f"let _: &{type} = field_{field};" for field, type in fields)
                arms.append(f"{name} {{ {pattern}.. }} => {{ {body} }}")
        if inner["has_stripped_variants"] or not is_exhaustive(item):
            arms.append("_ => {}")
        body = "match it {\n" + "".join(f"    {arm}\n" for arm in arms) + "}"
        self.fn([item["name"], "match"], [inner["generics"]], f"it: &{self.crate.self_type}", "", body)

    def function(self, words, item, callee, scope):
        crate, inner = self.crate, item["inner"]["function"]
        inputs, header = inner["sig"]["inputs"], inner["header"]
        # An elided lifetime in the result is that of `&self`. A free function has to name it.
        receiver = inputs[0][1].get("borrowed_ref") if inputs and inputs[0][0] == "self" else None
        own = "'it" if receiver and not receiver["lifetime"] else None
        names = ["it" if name == "self" else name if re.fullmatch(r"_?[a-z]\w*", name) else f"argument_{at}" for at, (name, _) in enumerate(inputs)]
        types = [crate.type(type) for _, type in inputs]
        crate.elided = own
        returns = crate.returns(inner["sig"]["output"])
        crate.elided = None
        if "'it" in returns:
            types[0] = types[0].replace("&", "&'it ", 1)
        params, where, _ = crate.generics(scope, inner["generics"], lifetimes=[own] if "'it" in returns else [])
        explicit = angle(crate.generics(inner["generics"])[2])
        call = f"{callee}{'::' + explicit if explicit else ''}({', '.join(names)})"
        if header["is_async"]:
            # Whether a generic function's future is `Send` depends on its arguments.
            call = f"{call}.await" if inner["generics"]["params"] else f"super::send({call}).await"
        keywords = "const " * header["is_const"] + "async " * header["is_async"]
        arguments = ", ".join(f"{name}: {type}" for name, type in zip(names, types))
        self.lines.append(f"{keywords}fn {self.unique(*words, item['name'])}{params}({arguments}){returns}{where} {{ {call} }}")

    def impls(self, name, ids):
        crate, traits = self.crate, {}
        for impl in (crate.item(id)["inner"]["impl"] for id in ids):
            if impl["blanket_impl"] or impl["is_negative"]:
                continue
            # An elided lifetime in the header of a trait's impl stands for any lifetime.
            crate.elided = "'any" if impl["trait"] else None
            crate.self_type = crate.type(impl["for"])
            members = [member for member in map(crate.item, impl["items"]) if member]
            if not impl["trait"]:
                for member in members:
                    callee = f"<{crate.self_type}>::{member['name']}"
                    if "function" in member["inner"]:
                        self.function([name], member, callee, impl["generics"])
                    else:
                        crate.elided = "'static"
                        type = crate.returns(member["inner"]["assoc_const"]["type"])
                        crate.elided = None
                        self.fn([name, member["name"]], [impl["generics"]], "", type, f"const {{ {callee} }}")
            elif crate.name(impl["trait"]["id"]).split("::")[-1] not in SKIPPED_TRAITS:
                bindings = [f"{it['name']} = {crate.type(it['inner']['assoc_type']['type'])}" for it in members if "assoc_type" in it["inner"]]
                params, where, names = crate.generics(impl["generics"])
                traits.setdefault((crate.self_type, params, where, angle(names)), []).append(crate.path(impl["trait"], bindings))
        crate.elided = None
        for (type, params, where, names), bounds in sorted(traits.items()):
            required = f"{type}: {' + '.join(sorted(bounds))}"
            required = f"for<'any> {required}" if "'any" in required else required
            if params:
                has = f"fn has{params}(){where + ',' if where else ' where'} {required} {{}}"
                self.lines.append(f"fn {self.unique(name, 'traits')}{params}(){where} {{ {has} has{'::' + names if names else ''}(); }}")
            else:
                self.lines.append(f"fn {self.unique(name, 'traits')}() where {required} {{}}")

    def trait(self, item, inner, path):
        """Calls each method, and implements the trait with only its required items."""
        crate, members = self.crate, list(map(self.crate.item, inner["items"]))
        trait = path + angle([param["name"] for param in inner["generics"]["params"]])
        types = [member for member in members if "assoc_type" in member["inner"]]
        members = [member for member in members if member not in types]
        if any("function" not in member["inner"] for member in members):
            raise SystemExit(f"freeze: api.py cannot implement the associated constants of {path}")
        bound = {"trait_bound": {"modifier": "none", "trait": {"id": item["id"], "args": {"angle_bracketed": {
            "args": [{"type": {"generic": param["name"]}} for param in inner["generics"]["params"]], "constraints": []}}}}}
        implementor = {"name": "This", "kind": {"type": {"bounds": [bound], "is_synthetic": False}}}
        crate.self_type = "This"
        for member in members:
            scope = {**inner["generics"], "params": inner["generics"]["params"] + [implementor]}
            self.function([item["name"]], member, f"<This as {trait}>::{member['name']}", scope)
        if inner["is_dyn_compatible"]:
            self.fn([item["name"], "dyn"], [inner["generics"]], f"it: &dyn {trait}", "", "")
        # An associated type is `This` with only the declared bounds, so that a new bound fails.
        crate.self_type, methods = None, [f"    type {type['name']} = This;\n" for type in types]
        bounds = [bound for type in types for bound in type["inner"]["assoc_type"]["bounds"]]
        for member in members:
            function = member["inner"]["function"]
            if not function["has_body"]:
                params, where, _ = crate.generics(function["generics"])
                arguments = ", ".join(f"{name}: {crate.type(type)}" for name, type in function["sig"]["inputs"])
                returns = crate.returns(function["sig"]["output"])
                body = "async { loop {} }" if "impl std::future::Future" in returns else "loop {}"
                methods.append(f"    fn {member['name']}{params}({arguments}){returns}{where} {{ {body} }}\n")
        own = {"params": [{"name": "This", "kind": {"type": {"bounds": bounds, "is_synthetic": False}}}], "where_predicates": []}
        params, where, _ = crate.generics(inner["generics"], own, predicates=[f"Self: {crate.bounds(inner['bounds'])}"] if inner["bounds"] else [])
        self.lines.append(f"struct Own{item['name']}<This>(This);")
        self.lines.append(f"impl{params} {trait} for Own{item['name']}<This>{where} {{\n{''.join(methods)}}}")


def modules(docs, docs_with_hidden):
    """The code for each public module, by its path. A crate comes after those that it depends on.

    Hidden items get no code of their own, but the signatures of others may name them."""
    exported, hidden, writers = {}, {}, {}
    for doc in docs_with_hidden:
        Crate(doc, hidden, {})
    for doc in docs:
        crate = Crate(doc, exported, hidden)
        for id, paths in sorted(crate.public.items(), key=lambda entry: entry[1]):
            module = paths[0].rpartition("::")[0]
            writers.setdefault(module, Writer(crate)).item(id)
    return {module: "\n".join(writer.lines) + "\n" for module, writer in writers.items()}
