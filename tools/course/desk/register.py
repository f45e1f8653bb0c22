"""./course register: prepares a desk and the kernel for another front end, such as VS Code."""

from ..base.cli_parser import Parser
from ..base.failure import YES
from ..base.paths import DESK
from ..base.say import result
from ..install import kernel, user_kernel
from .lab import tidy_desk


def parser() -> Parser:
    return Parser("register", "offer the kernel to VS Code and other Jupyter front ends, and "
                              "fill or update your desk; it starts no server")


def main(arguments: list[str]) -> int:
    parser().parse_args(arguments)
    tidy_desk()
    copy = user_kernel.register(kernel.specification_file())
    result(f'The kernel "{kernel.DISPLAY_NAME}" is registered in {copy.parent}.')
    result(f"Open a notebook in {DESK}, and choose that kernel.")
    result("In VS Code, it is under Select Kernel › Jupyter Kernel.")
    return YES
