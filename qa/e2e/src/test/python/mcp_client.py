"""Calls every tool of swarm mcp with the official client of either revision. The argument is the length of the long task in seconds."""
import asyncio
import contextlib
import os
import re
import sys
from pathlib import Path

import mcp


@contextlib.asynccontextmanager
async def connected():
    server = mcp.stdio_client(mcp.StdioServerParameters(command="swarm", args=["mcp"], env=dict(os.environ)))
    if hasattr(mcp, "Client"):
        async with mcp.Client(server) as client:
            print(client.protocol_version)
            yield client
    else:
        async with server as streams, mcp.ClientSession(*streams) as session:
            print((await session.initialize()).protocolVersion)
            yield session


async def main():
    async with connected() as client:
        uncalled = {tool.name for tool in (await client.list_tools()).tools}

        async def call(tool, expected, fails=False, **arguments):
            uncalled.discard(tool)
            result = (await asyncio.wait_for(client.call_tool(tool, arguments), 60)).model_dump(by_alias=True)
            text = "\n".join(part["text"] for part in result["content"])
            assert result["isError"] == fails and re.search(expected, text), (tool, text)
            return re.search(expected, text)[0]

        Path("note.txt").write_text("old\n")
        await call("status", "Ready")
        task = await call("submit", r"mcp-\w+", script=f"sleep {sys.argv[1]}; echo new | tee note.txt; ls {os.getcwd()}/*.txt || :",
                          inputs=["note.txt"], wait_seconds=0)
        while await call("result", "goes on|^new", task=task) == "goes on":
            print("waiting", file=sys.stderr)
        await asyncio.gather(call("logs", "No such file", task=task), call("diff", r"-old\n\+new", task=task))
        await call("cancel", "cancelled", task=await call("submit", r"mcp-\w+", script="sleep 99", wait_seconds=0))
        await call("submit", r'"a-a", "b-b"', script="echo $ITEM-$ITEM", items=["a", "b"])
        await call("result", r"\n20000\n", offset=96_000, task=await call("submit", r"mcp-\w+(?=(?s:.*)offset \d{5}\.)", script="seq 20000"))
        await call("submit", "Proven: the check fails without the patch", script="echo new > note.txt", inputs=["note.txt"], check="grep new note.txt",
                   requireProof=True)
        task = await call("submit", r"mcp-\w+(?=(?s:.*)to check: 1 of 2)", prompt='SAY {"sum": 12.5}', items=["12,50", "125"], sources=True)
        await call("result", r'"match" ?: ?"12,50"(?s:.*)toCheck', task=task, sources=True)
        await call("fix", '"outcome":"NothingToFix"', check="true")
        await call("extract", r"note.txt,Completed,old", paths=["note.txt"], fields="word", prompt='SAY {"word": "old"}')
        await call("ask_jury", "^Paris", question="SAY Paris")
        await call("recall", "cents", query="amount in invoices")
        os.symlink("/etc/passwd", "out")
        for outside in "..", "out":
            await call("submit", "is not below", True, script="ls", inputs=[outside])
        assert not uncalled, uncalled
        print("every tool works")


asyncio.run(main())
