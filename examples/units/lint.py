"""Reports each function that lacks type annotations. It stands in for a type checker, so the example needs only Python."""
import ast
import sys
from pathlib import Path

findings = [
    f"{file}:{node.lineno}: {node.name} lacks type annotations"
    for file in sorted(Path().glob("*.py"))
    for node in ast.walk(ast.parse(file.read_text()))
    if isinstance(node, ast.FunctionDef) and not (node.returns and all(parameter.annotation for parameter in node.args.args))
]
print(*findings, f"Findings: {len(findings)}", sep="\n")
sys.exit(1 if findings else 0)
