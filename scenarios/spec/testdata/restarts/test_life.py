import pytest

import life


@pytest.mark.zoobreak(finish=False)
def test_life() -> None:
    life.live()
