"""Makes the exit of an inner pytest cheap. No snapshot has it, so each run pays for it in each client.

The exit stays the usual one: os._exit would skip exit handlers and finalizers, and hide a thread that never ends.
"""
import atexit
import gc
import os
import sys

PYTEST = "pytest", "_pytest", "pluggy", "pygments", "zoobreak"
STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep


def spare_pytest_from_collection() -> None:
    """pytest and the interpreter collect garbage several times at the end, which copies each page of the snapshot that has an object.

    This is called before the user's code is imported, so the objects of that are still collected.
    """
    atexit.register(_KeptModules())
    gc.freeze()


def _is_of_tools(name: str, module: object) -> bool:
    if type(module) is not type(sys) or name == "__main__":  # looking at a lazy module would load it
        return False
    file = str(vars(module).get("__file__"))
    return name.partition(".")[0] in PYTEST or file.startswith(STANDARD_LIBRARY) and "-packages" not in file


class _KeptModules:
    """Keeps the interpreter from taking apart the modules of pytest, and those of the standard library that it has imported."""

    def __init__(self) -> None:
        self.modules, self.exiting = sys.modules, False
        self.names = [name for name, module in list(sys.modules.items()) if _is_of_tools(name, module)]
        self.kept: list[object] = [sys.modules[name] for name in self.names]
        self.kept.append(self.kept)  # a frozen cycle is never freed

    def __call__(self) -> None:
        """Exit handlers that follow this one may still import. Python drops all handlers when the last has run."""
        self.exiting = True

    def __del__(self) -> None:
        for name in self.names if self.exiting else ():
            self.modules.pop(name, None)
