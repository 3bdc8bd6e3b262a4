@echo off
rem kindling: runs Kindling from its source tree on Windows.
rem
rem   deploy\kindling build     builds it. The first start does so by itself; later ones run the last build
rem   deploy\kindling COMMAND   runs a command
rem
rem deploy\package\kindling.cmd, which starts each build, describes the environment variables.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0..") do set "k_root=%%~fd"

rem Each build has a directory of its own, so that running processes keep their jars. This file names the last one.
set "k_target=%k_root%\deploy\cli\target"
set "k_current=%k_target%\current-windows"
set k_build=none
if exist "%k_current%" set /p k_build=<"%k_current%"
if "%~1"=="build" goto build
if exist "%k_target%\%k_build%\bin\kindling.cmd" goto start

:build
set k_maven=
for %%m in (mvn.cmd) do set "k_maven=%%~$PATH:m"
if not defined k_maven goto no_maven
echo kindling: building Kindling, about a minute (the first time Maven also downloads libraries)>&2
if exist "%k_target%\quick\lib" rmdir /s /q "%k_target%\quick\lib"
pushd "%k_root%"
call "%k_maven%" -B -q -Dstyle.color=never -Dquick -Dmaven.test.skip=true -pl deploy/cli -am package >&2
set k_result=%ERRORLEVEL%
popd
if not %k_result%==0 goto failed

set k_build=windows-%RANDOM%-%RANDOM%
mkdir "%k_target%\%k_build%\bin"
move "%k_target%\quick\kindling.jar" "%k_target%\%k_build%\kindling.jar" >nul
move "%k_target%\quick\lib" "%k_target%\%k_build%\lib" >nul
copy "%k_root%\deploy\package\kindling.cmd" "%k_target%\%k_build%\bin" >nul
for %%f in (kindling.jar lib bin\kindling.cmd) do if not exist "%k_target%\%k_build%\%%f" goto failed
>"%k_current%" echo %k_build%
pushd "%k_target%"
for /d %%b in (windows-*) do call :remove %%b
popd
if "%~1"=="build" exit /b 0

:start
rem Without "call", which would expand the arguments again; this script ends here.
"%k_target%\%k_build%\bin\kindling.cmd" %*
exit /b %ERRORLEVEL%

:remove
rem Removes an earlier build, unless it runs: a directory cannot be renamed while a process has one of its jars open.
if "%~1"=="%k_build%" exit /b
move "%k_target%\%~1" "%k_target%\unused" >nul 2>&1
if exist "%k_target%\unused" rmdir /s /q "%k_target%\unused"
exit /b

:no_maven
echo kindling: Maven is missing; install Maven 3.10 or newer and JDK 25 or newer, or use the archive of a release>&2
exit /b 1

:failed
echo kindling: the build failed; see the output above>&2
exit /b 1
